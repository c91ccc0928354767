import type { ReactNode } from 'react';

/** State overlays for icons. Each has a distinct shape, so they can be distinguished without color. */
export const overlays = {
  error: (
    <>
      <path d="M8 8h8v8H8z" fill="#c81e1e" stroke="#fff" strokeWidth=".8" />
      <path d="m10 10 4 4M14 10l-4 4" stroke="#fff" strokeWidth="1.6" />
    </>
  ),
  warning: (
    <>
      <path d="m11.5 7 4.5 9H7z" fill="#ffd84d" stroke="#5c4500" strokeWidth=".9" strokeLinejoin="round" />
      <path d="M11.5 10v3M11.5 14v1.2" stroke="#000" strokeWidth="1.2" />
    </>
  ),
  pending: (
    <>
      <path d="M8 7.5h7.5v8.5H8z" fill="#fff" opacity=".85" />
      <path
        d="M8.5 8h6.5M8.5 15.5h6.5M9.5 8.5c0 3 4.5 3.5 4.5 6.5M14 8.5c0 3-4.5 3.5-4.5 6.5"
        fill="none"
        stroke="#26303c"
      />
      <path d="M10.5 14.8h2.6l-1.3-1.8z" fill="#b8860b" />
    </>
  ),
  paused: (
    <>
      <circle cx="12" cy="12" r="4" fill="#ffd84d" stroke="#5c4500" />
      <path d="M10.8 10v4M13.2 10v4" stroke="#000" strokeWidth="1.3" />
    </>
  ),
  offline: (
    <>
      <circle cx="12" cy="12" r="4" fill="#f4f4f4" stroke="#9a1f1f" />
      <path d="M12 9.5v4M10 12l2 2.2 2-2.2" fill="none" stroke="#9a1f1f" strokeWidth="1.3" />
    </>
  ),
  online: (
    <>
      <circle cx="12" cy="12" r="4" fill="#f4f4f4" stroke="#1b7f3c" />
      <path d="M12 14.5v-4M10 12l2-2.2 2 2.2" fill="none" stroke="#1b7f3c" strokeWidth="1.3" />
    </>
  ),
  unknown: (
    <>
      <circle cx="12" cy="12" r="4" fill="#f4f4f4" stroke="#26303c" />
      <path d="M10.7 11c0-1.8 2.6-1.8 2.6 0 0 .9-1.3.9-1.3 1.8M12 14v.8" fill="none" stroke="#26303c" />
    </>
  ),
  clock: (
    <>
      <circle cx="11.5" cy="11.5" r="4" fill="#fff" stroke="#2a5fb0" />
      <path d="M11.5 9v2.5h2.2" fill="none" stroke="#26303c" />
    </>
  ),
  wrench: (
    <>
      <path d="M7.5 7.5h8v8h-8z" fill="#ffd84d" stroke="#5c4500" />
      <path d="m9 14.2 2.8-2.8M12.5 8.7a1.6 1.6 0 1 0 1.9 1.9" fill="none" stroke="#000" strokeWidth="1.3" />
    </>
  ),
  skull: (
    <>
      <path d="M9.5 15.5v-2a3.8 3.5 0 1 1 4 0v2z" fill="#fff" stroke="#000" />
      <path d="M9.3 10.7H11M12 10.7h1.7M11 14.5h1" stroke="#000" strokeWidth="1.7" />
    </>
  ),
  key: (
    <>
      <path d="M7 8h9v8H7z" fill="#9a1f1f" />
      <path d="M11.2 12a1.5 1.5 0 1 0 0 .1H15v2" fill="none" stroke="#fff" strokeWidth="1.1" />
    </>
  ),
} satisfies Record<string, ReactNode>;

/** The name of a state overlay. */
export type IconOverlayName = keyof typeof overlays;
