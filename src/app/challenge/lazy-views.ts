import { lazyView } from '#ui';
import type { ChallengeViews } from '../play/challenge-views.ts';

const loadBrief = () => import('./results/challenge-brief.tsx');

export const challengeViews: ChallengeViews = {
  Requirements: lazyView(async () => (await loadBrief()).ChallengeRequirements),
  Scoring: lazyView(async () => (await loadBrief()).ChallengeScoring),
  YearLink: lazyView(async () => (await import('./results/year-link.tsx')).YearLink),
  Layout: lazyView(async () => (await import('./workbench/challenge-layout.tsx')).ChallengeLayout),
  Debrief: lazyView(async () => (await import('./challenge-debrief.tsx')).ChallengeDebrief),
};
