import type { Verdict } from '#domain';

/** Formats a rejection as its reason code followed by its parameter values. */
export function formatRejection({ reason, params }: Extract<Verdict, { ok: false }>): string {
  const values = Object.values(params).join(', ');
  return values === '' ? reason : `${reason} (${values})`;
}
