import { createContext, useContext } from 'react';
import type { Result } from '#kernel';
import { askServer, type Refused } from '../api/ask-server.ts';

/** The trainer's way to the class server. */
export type AskAsTrainer = <T>(
  method: 'GET' | 'POST' | 'DELETE',
  path: string,
  body?: unknown,
) => Promise<Result<T, Refused>>;

/** @param onLoggedOff is called when the password is asked for again */
export function trainerLink(token: string, onLoggedOff: () => void): AskAsTrainer {
  return async <T>(method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown) => {
    const answer = await askServer<T>(method, `trainer/${path}`, { token, body });
    if (!answer.ok && answer.error.code === 'notTrainer') onLoggedOff();
    return answer;
  };
}

const LinkContext = createContext<AskAsTrainer | null>(null);

/** Hands the way to the server to the trainer's pages. */
export const TrainerLinkProvider = LinkContext.Provider;

export function useTrainerLink(): AskAsTrainer {
  const link = useContext(LinkContext);
  if (link === null) throw new Error('The trainer has not logged on');
  return link;
}
