import { findMistakes } from '#authoring';
import type { ProvableLevel } from '#levels';

/** Receives a level and responds with faulty runs that earn silver and bronze medals. */
self.addEventListener('message', ({ data }: MessageEvent<ProvableLevel>) =>
  self.postMessage(findMistakes(data)),
);
