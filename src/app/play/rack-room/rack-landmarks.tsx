import { useEffect, useState } from 'react';
import type { RackScene } from '#rack/scene';

/** The camera moves on every frame of a glide, but messages do not need to follow it that closely. */
const UPDATE_MS = 100;

/**
 * Marks the devices, name plates, spares cart and office with invisible elements, so that messages can avoid
 * them.
 */
export function RackLandmarks({ scene }: { readonly scene: RackScene }) {
  const [landmarks, setLandmarks] = useState(() => scene.listLandmarks());
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = () => {
      timer = undefined;
      const next = scene.listLandmarks();
      setLandmarks((now) => (JSON.stringify(now) === JSON.stringify(next) ? now : next));
    };
    update();
    const stop = scene.onFrame(() => {
      timer ??= setTimeout(update, UPDATE_MS);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [scene]);
  return (
    <div className="rack-landmarks">
      {landmarks.map(({ kind, name, area: { x, y, width, height } }) => (
        <span
          key={`${kind} ${name}`}
          data-landmark={kind}
          data-name={name}
          style={{ left: x, top: y, width, height }}
        />
      ))}
    </div>
  );
}
