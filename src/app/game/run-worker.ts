// Every worker bundles its own copy of the engine, so this one does both kinds of work on a run in progress.
import { createHelpPlanner, type HelpRequest, type HistoryRequest, replayHistory } from '#session';

export type RunWorkerRequest = { readonly history: HistoryRequest } | { readonly help: HelpRequest };
export type HistoryReply = ReturnType<typeof replayHistory>;

const planHelp = createHelpPlanner();

self.addEventListener('message', ({ data }: MessageEvent<RunWorkerRequest>) =>
  self.postMessage('help' in data ? planHelp(data.help) : replayHistory(data.history)),
);
