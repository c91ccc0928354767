import fastify, { type FastifyInstance, type FastifyRequest, type LogLevel } from 'fastify';
import { MAX_CLIENT_MESSAGE_LENGTH } from '#classroom';
import { StorageError } from '../store/storage-error.ts';
import { createErrorHandler } from './requests.ts';

export interface HttpOptions {
  /** The number of reverse proxies in front of the server, or their addresses. */
  readonly trustProxy?: number | readonly string[] | undefined;
  readonly logLevel?: LogLevel | undefined;
  /** Receives one line of JSON per log entry. Defaults to standard error. */
  readonly logStream?: { write(line: string): void };
  /** Called for each unexpected error in a request, in addition to logging it. */
  readonly report?: (error: Error) => void;
}

/** Limits what is logged about requests and errors: URLs, headers and driver errors can contain secrets. */
const serializers = {
  req: ({ method, routeOptions, ip }: FastifyRequest) => ({ method, route: routeOptions.url, ip }),
  err: (error: Error) => ({
    type: error.name,
    message: error.message,
    stack: error instanceof StorageError ? '' : (error.stack ?? ''),
  }),
};

export function createHttpApp({
  trustProxy = 0,
  logLevel = 'warn',
  logStream = process.stderr,
  report,
}: HttpOptions): FastifyInstance {
  const app = fastify({
    bodyLimit: MAX_CLIENT_MESSAGE_LENGTH,
    forceCloseConnections: true,
    trustProxy:
      typeof trustProxy === 'number' ? (_address: string, hop: number) => hop < trustProxy : [...trustProxy],
    logger: {
      level: logLevel,
      stream: logStream,
      serializers,
      formatters: { level: (level) => ({ level }) },
      timestamp: () => `,"time":"${new Date().toISOString()}"`,
    },
  });
  app.setErrorHandler(createErrorHandler(report));
  return app;
}
