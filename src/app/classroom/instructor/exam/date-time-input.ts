/** Formats a timestamp in local time for a `datetime-local` input. */
export function formatDateTimeInput(at: number): string {
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 16);
}
