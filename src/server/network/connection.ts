import type { FastifyRequest } from 'fastify';

const LOOPBACK = /^(?:(?:::ffff:)?127\.[\d.]+|::1)$/;

const isPeerLocal = ({ socket: { remoteAddress = '', localAddress } }: FastifyRequest): boolean =>
  LOOPBACK.test(remoteAddress) || remoteAddress === localAddress;

const FORWARDING_HEADERS = ['x-forwarded-for', 'x-forwarded-proto', 'x-real-ip', 'forwarded'];

/** Whether the browser runs on the server's own computer. A proxy on that computer does not count. */
export const isFromOwnComputer = (request: FastifyRequest): boolean =>
  isPeerLocal(request) && FORWARDING_HEADERS.every((name) => request.headers[name] === undefined);

/** Whether the browser reached a proxy over HTTPS. The proxy must be trusted, or on the server's computer. */
export function isFromHttpsProxy(request: FastifyRequest): boolean {
  const { headers, ip, socket } = request;
  const isProxy = isPeerLocal(request) || ip !== socket.remoteAddress;
  return (
    isProxy && (headers['x-forwarded-proto'] === 'https' || headers.origin?.startsWith('https:') === true)
  );
}
