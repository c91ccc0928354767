import { loadModule } from 'virtual:learning-path';
import { createRoot, type Root } from 'react-dom/client';
import type { Ballot } from '#classroom';
import { findModule } from '../../../platform/progress/course-order.ts';
import { BallotDialog } from './ballot-dialog.tsx';

/** A ballot outlives the page under it, and solo players must not download it, so it has its own React root. */
let root: Root | undefined;
let latest: Ballot | undefined;

/** Returns undefined if the question cannot be loaded. The next response from the server causes a retry. */
async function loadQuestion({ module, screen }: Ballot) {
  if (findModule(module) === undefined) return undefined;
  const loaded = await loadModule(module).catch(() => undefined);
  return loaded?.introduction.find(({ id }) => id === screen)?.question;
}

/** Shows a ballot over the current page. `token` belongs to the trainee's seat in the course. */
export async function showBallot(ballot: Ballot, token: string): Promise<void> {
  latest = ballot;
  const question = await loadQuestion(ballot);
  if (latest !== ballot) return;
  const key = [token, ballot.module, ballot.screen].join();
  root ??= createRoot(document.body.appendChild(document.createElement('div')));
  root.render(question && <BallotDialog key={key} ballot={ballot} question={question} token={token} />);
}

export function hideBallot(): void {
  latest = undefined;
  root?.render(null);
}
