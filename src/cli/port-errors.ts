import type { UsageError } from '#courseware/errors';

/** Only an administrator can use a lower port on Linux. */
const FIRST_USER_PORT = 1024;

/** Explains `EACCES`. Windows reports it for a port in a range that Hyper-V or another service has reserved. */
export const describeForbiddenPort = (port: number): UsageError =>
  port < FIRST_USER_PORT
    ? {
        message: `You do not have permission to use port ${port}.`,
        remedy: `Set --port to ${FIRST_USER_PORT} or higher.`,
      }
    : {
        message: `Port ${port} is reserved on this computer.`,
        remedy:
          'Use --port to choose a different port. On Windows, "netsh interface ipv4 show excludedportrange protocol=tcp" lists the reserved ones.',
      };
