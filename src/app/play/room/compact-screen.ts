/**
 * Whether the viewport is so narrow that the wiring list and server screens cover the whole rack room. This
 * includes phones (`isNarrowScreen`) and small LMS frames. It must match the breakpoint in the style sheets.
 */
export function isCompactScreen(): boolean {
  return matchMedia('(width < 900px)').matches;
}
