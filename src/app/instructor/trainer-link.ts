import { createContext, useContext } from 'react';
import type { Result } from '#kernel';
import { askServer, type Refused } from '../api/ask-server.ts';

/** Sends an authenticated request to the class server's instructor API. */
export type AskAsTrainer = <T>(
  method: 'GET' | 'POST' | 'DELETE',
  path: string,
  body?: unknown,
) => Promise<Result<T, Refused>>;

/** @param onSignedOut called when the server rejects the token and the instructor must sign in again */
export function trainerLink(token: string, onLoggedOff: () => void): AskAsTrainer {
  return async <T>(method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown) => {
    const answer = await askServer<T>(method, `trainer/${path}`, { token, body });
    if (!answer.ok && answer.error.code === 'notTrainer') onLoggedOff();
    return answer;
  };
}

const LinkContext = createContext<AskAsTrainer | null>(null);

export const TrainerLinkProvider = LinkContext.Provider;

export function useTrainerLink(): AskAsTrainer {
  const link = useContext(LinkContext);
  if (link === null) throw new Error('useInstructorApi requires an InstructorApiProvider');
  return link;
}
