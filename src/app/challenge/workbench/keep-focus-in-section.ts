/** Call this before removing the focused control, so that the keyboard position stays in its section. */
export function keepFocusInSection(): void {
  document.activeElement?.parentElement
    ?.closest<HTMLElement>('[tabindex="-1"]')
    ?.focus({ preventScroll: true });
}
