import type { ChallengeViews } from '../play/challenge-views.ts';
import { lazyWithTexts } from '../shell/lazy-with-texts.ts';

const loadBrief = () => import('./results/challenge-brief.tsx');

export const challengeViews: ChallengeViews = {
  Requirements: lazyWithTexts(async () => (await loadBrief()).ChallengeRequirements, 'challenge'),
  Scoring: lazyWithTexts(async () => (await loadBrief()).ChallengeScoring, 'challenge'),
  YearLink: lazyWithTexts(async () => (await import('./results/year-link.tsx')).YearLink, 'challenge'),
  Layout: lazyWithTexts(
    async () => (await import('./workbench/challenge-layout.tsx')).ChallengeLayout,
    'challenge',
  ),
  Debrief: lazyWithTexts(async () => (await import('./challenge-debrief.tsx')).ChallengeDebrief, 'challenge'),
};
