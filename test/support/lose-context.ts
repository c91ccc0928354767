/** A page script that forces the last canvas to lose its WebGL context and then restores it. */
export const LOSE_AND_RESTORE_WEBGL_SCRIPT = `new Promise((resolve) => {
  const canvas = [...document.querySelectorAll('canvas')].at(-1);
  const lose = canvas.getContext('webgl').getExtension('WEBGL_lose_context');
  canvas.addEventListener('webglcontextlost', () => setTimeout(() => lose.restoreContext(), 50), { once: true });
  canvas.addEventListener('webglcontextrestored', () => setTimeout(resolve, 100), { once: true });
  lose.loseContext();
})`;
