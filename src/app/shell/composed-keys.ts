/**
 * Blocks `keydown` handlers during IME composition, when the input method needs Enter, Escape and the arrow
 * keys. WebKit does not set `isComposing` on the final key event, so this also checks for key code 229.
 */
export function leaveKeysToInputMethods(): void {
  const ofInputMethod = 229;
  const keep = (event: KeyboardEvent): void => {
    if (event.isComposing || event.keyCode === ofInputMethod) event.stopImmediatePropagation();
  };
  window.addEventListener('keydown', keep, true);
}
