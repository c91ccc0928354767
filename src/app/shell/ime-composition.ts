/**
 * Blocks `keydown` handlers during IME composition, when the input method needs Enter, Escape and the arrow
 * keys. WebKit does not set `isComposing` on the final key event, so this also checks for key code 229.
 */
export function suppressKeysDuringComposition(): void {
  const imeKeyCode = 229;
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.isComposing || event.keyCode === imeKeyCode) event.stopImmediatePropagation();
  };
  window.addEventListener('keydown', onKeyDown, true);
}
