import { RunVerifier } from './run-verifier.ts';
import { handleVerifierRequest, type VerifierRequest } from './verifier-requests.ts';

const verifier = new RunVerifier();

/** Sends a reply to the server process. Errors are ignored, because the server may have been killed. */
const send = (message: object) => process.send?.(message, undefined, undefined, () => {});

process.on(
  'message',
  async ({ id, question }: { readonly id: number; readonly question: VerifierRequest }) => {
    try {
      send({ id, value: await handleVerifierRequest(verifier, question) });
    } catch (error) {
      send({ id, problem: String(error) });
    }
  },
);

// Exit when the server process has exited.
process.on('disconnect', () => process.exit());
// Ignore signals, which Ctrl+C and service managers send to the whole group. The server stops this process.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});
