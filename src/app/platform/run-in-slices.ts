/** The page stays responsive if no task is much longer than this. */
const SLICE_MS = 25;

/** Unlike a timer, a message is not delayed in a background tab. */
function yieldToBrowser(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

/** Calls `step` until it returns true, and lets the browser handle other work in between. */
export async function runInSlices(step: () => boolean): Promise<void> {
  let sliceStart = performance.now();
  while (!step()) {
    if (performance.now() - sliceStart < SLICE_MS) continue;
    await yieldToBrowser();
    sliceStart = performance.now();
  }
}
