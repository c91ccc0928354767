import { hrefOf } from '../../platform/routes/route.ts';

/** The details that a trainee's slip adds to the link of their course. */
export interface Slip {
  readonly name: string;
  readonly code: string;
}

/** Returns the link for joining. A slip's details are in the fragment, which browsers do not send to any server. */
export function formatJoinLink(address: string, pin: string, slip?: Slip): string {
  const query = slip === undefined ? '' : `?${new URLSearchParams({ name: slip.name, code: slip.code })}`;
  return new URL(hrefOf({ screen: 'class', pin }) + query, address).href;
}

export function parseSlip(hash: string): Slip | null {
  const query = new URLSearchParams(hash.split('?')[1]);
  const [name, code] = [query.get('name'), query.get('code')];
  return name === null || code === null ? null : { name, code };
}
