import { type HistoryRequest, replayHistory } from '#session';

export type HistoryReply = ReturnType<typeof replayHistory>;

self.addEventListener('message', ({ data }: MessageEvent<HistoryRequest>) =>
  self.postMessage(replayHistory(data) satisfies HistoryReply),
);
