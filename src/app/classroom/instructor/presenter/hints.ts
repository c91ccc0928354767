import { findAdjacentSlide, type ShownSlide } from './position.ts';

/** Selects the hint that tells the instructor how to continue from a slide. */
export function getHint(shown: ShownSlide) {
  const { slide, slides, stage } = shown;
  const next = slides[slides.indexOf(slide) + 1];
  if (slide.kind === 'introduction')
    return slide.step === 'vote' || slide.step === 'distribution' ? slide.step : 'keys';
  if (slide.kind === 'loading') return 'keys';
  if (slide.kind === 'question' && !slide.showsAnswer) return 'question';
  if (slide.kind === 'submissions' && slide.isReviewHeld) return 'reviewHeld';
  if (slide.kind === 'submissions' && next?.kind === 'question') return 'review';
  if (next !== undefined) return 'snapshot' in slide && next.kind !== 'years' ? 'debrief' : 'keys';
  if (stage === 'notStarted' || stage === 'extended') return stage;
  if (stage !== 'finished') return slide.kind === 'submissions' ? 'openExam' : 'openLab';
  return findAdjacentSlide(shown, 1) === null ? 'end' : 'keys';
}
