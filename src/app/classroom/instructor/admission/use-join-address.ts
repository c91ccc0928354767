import { admissionRoutes, type JoinAddress } from '#api';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';

const POLL_MS = 5000;
const LOOPBACK = /^(?:localhost|127\.[\d.]+|\[::1\])$/;

export const isLoopbackUrl = (url: string): boolean => LOOPBACK.test(new URL(url).hostname);

/**
 * Returns the address that trainees open, and the adapters to choose from. On the server's own computer, that is the
 * address of a network adapter, and null until the server has named it. Elsewhere, it is the address of this page.
 */
export function useJoinAddress(): {
  readonly address: string | null;
  readonly choices: readonly JoinAddress[];
  select(url: string): void;
} {
  const page = new URL('.', document.baseURI).href;
  const isLoopback = isLoopbackUrl(page);
  const { data, refresh } = useInstructorQuery(admissionRoutes.listAddresses(), isLoopback ? POLL_MS : 0);
  const [send] = useChanges(refresh);
  const choices = isLoopback ? data?.addresses : [];
  return {
    address: choices === undefined ? null : (choices[0]?.url ?? page),
    choices: choices ?? [],
    select: (url) => void send(admissionRoutes.selectAddress({ body: { url } })),
  };
}
