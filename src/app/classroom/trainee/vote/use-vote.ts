import { useRef, useState } from 'react';
import { traineeRoutes } from '#api';
import type { Ballot } from '#classroom';
import { type ApiError, apiRequest } from '../../../platform/api/api-request.ts';

const TIMEOUT_MS = 8000;

/** Sends a trainee's votes in order. If one fails, the selection returns to the vote that the server has. */
export function useVote(ballot: Ballot, token: string) {
  const [stored, setStored] = useState(ballot.choice);
  const [pending, setPending] = useState<readonly string[]>([]);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const queue = useRef(Promise.resolve());
  const send = async (choice: string) => {
    const { module, screen } = ballot;
    const response = await apiRequest(traineeRoutes.vote({ body: { module, screen, choice } }), {
      token,
      timeoutMs: TIMEOUT_MS,
    });
    if (response.ok) setStored(choice);
    setProblem(response.ok ? null : response.error);
    setPending((choices) => choices.slice(1));
  };
  const vote = (choice: string) => {
    setPending((choices) => [...choices, choice]);
    queue.current = queue.current.then(() => send(choice));
  };
  const status = pending.length > 0 ? 'sending' : stored === null ? 'empty' : 'counted';
  return { choice: pending.at(-1) ?? stored, status, problem, vote } as const;
}
