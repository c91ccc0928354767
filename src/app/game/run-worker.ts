// Every worker bundles its own copy of the engine, so this one does all the work on a run.
import { createHelpPlanner, type HelpRequest, type HistoryRequest, replayHistory } from '#session';
import { type ReplayRequest, runReplays } from './history/run-replays.ts';

export type RunWorkerRequest =
  { readonly history: HistoryRequest } | { readonly help: HelpRequest } | { readonly replays: ReplayRequest };
export type HistoryReply = ReturnType<typeof replayHistory>;

const planHelp = createHelpPlanner();

self.addEventListener('message', ({ data }: MessageEvent<RunWorkerRequest>) => {
  if ('help' in data) self.postMessage(planHelp(data.help));
  else if ('history' in data) self.postMessage(replayHistory(data.history));
  else {
    runReplays(data.replays);
    self.close();
  }
});
