/** A page script that reports the emulated GPU as a real one, so that the rack room uses WebGL. */
export const PRETEND_GPU_SCRIPT = `{
  const { getParameter } = WebGLRenderingContext.prototype;
  const UNMASKED_RENDERER = 0x9246;
  WebGLRenderingContext.prototype.getParameter = function (name) {
    return name === UNMASKED_RENDERER ? 'Test GPU' : getParameter.call(this, name);
  };
}`;

/** A page script that forces the first canvas to lose its WebGL context and then restores it. */
export const LOSE_AND_RESTORE_WEBGL_SCRIPT = `new Promise((resolve) => {
  const canvas = document.querySelector('canvas');
  const lose = canvas.getContext('webgl').getExtension('WEBGL_lose_context');
  canvas.addEventListener('webglcontextlost', () => setTimeout(() => lose.restoreContext(), 50), { once: true });
  canvas.addEventListener('webglcontextrestored', () => setTimeout(resolve, 100), { once: true });
  lose.loseContext();
})`;
