import { useEffect, useRef, useState } from 'react';
import type { World } from '#domain';
import { HOUR_MS } from '#kernel/time';

/** A skip has ended if the simulated hour stays the same for this much real time. */
const SETTLE_MS = 300;

/** Holds the world still during a long skip. Rendering a year's log on each frame would block the page. */
export function useSettledWorld(world: World): World {
  const hour = Math.floor(world.now / HOUR_MS);
  const [settledHour, setSettledHour] = useState(hour);
  const shown = useRef(world);
  useEffect(() => {
    const timer = setTimeout(() => setSettledHour(hour), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [hour]);
  if (hour === settledHour) shown.current = world;
  return shown.current;
}
