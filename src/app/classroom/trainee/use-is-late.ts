import { useEffect, useState } from 'react';

/** How long changes can wait to be synced before a delay is reported. */
const LATE_MS = 3000;

export function useIsLate(since: number | null): boolean {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    setLate(false);
    if (since === null) return;
    const timer = setTimeout(() => setLate(true), Math.max(0, since + LATE_MS - Date.now()));
    return () => clearTimeout(timer);
  }, [since]);
  return isLate;
}
