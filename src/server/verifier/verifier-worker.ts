import { RunVerifier } from './run-verifier.ts';
import { handleVerifierRequest, type VerifierRequest } from './verifier-requests.ts';

const verifier = new RunVerifier();

/** Send errors are ignored, because the server may have been killed. */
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
// Ctrl+C and service managers signal the whole process group. The server stops this process when it is done with it.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});
