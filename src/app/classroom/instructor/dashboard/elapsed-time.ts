const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** Formats a duration as `h:mm:ss`, which spreadsheets in every locale read as a time. Hours can exceed 23. */
export function formatElapsedTime(durationMs: number): string {
  const seconds = Math.floor(durationMs / 1000);
  return `${Math.floor(seconds / 3600)}:${twoDigits(Math.floor(seconds / 60) % 60)}:${twoDigits(seconds % 60)}`;
}
