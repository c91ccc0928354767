/** A page script that reports the emulated GPU as a real one, so that the rack room uses WebGL. */
export const PRETEND_GPU_SCRIPT = `{
  const { getParameter } = WebGLRenderingContext.prototype;
  const UNMASKED_RENDERER = 0x9246;
  WebGLRenderingContext.prototype.getParameter = function (name) {
    return name === UNMASKED_RENDERER ? 'Test GPU' : getParameter.call(this, name);
  };
}`;

/** Returns a page script that takes the first canvas's WebGL context, runs `whileLost` and restores it. */
export const createContextLossScript = (whileLost = ''): string => `(async () => {
  const canvas = document.querySelector('canvas');
  const extension = canvas.getContext('webgl').getExtension('WEBGL_lose_context');
  const frameAfter = (type) =>
    new Promise((done) => canvas.addEventListener(type, () => requestAnimationFrame(done), { once: true }));
  extension.loseContext();
  await frameAfter('webglcontextlost');
  ${whileLost};
  await new Promise(requestAnimationFrame);
  extension.restoreContext();
  await frameAfter('webglcontextrestored');
})()`;
