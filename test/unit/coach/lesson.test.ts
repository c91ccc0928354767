import { expect, it, vi } from 'vitest';
import { continueLesson } from '../../../src/app/game/lesson.ts';

it.each([
  { pointerType: 'mouse', shownForMs: 100, continues: false },
  { pointerType: 'touch', shownForMs: 100, continues: false },
  { pointerType: 'mouse', shownForMs: 1000, continues: true },
  { pointerType: 'keyboard', shownForMs: 100, continues: true },
])('a lesson ignores only a click that was meant for the previous screen (%j)', (press) => {
  const proceed = vi.fn();
  continueLesson({ proceed, shownAt: performance.now() - press.shownForMs }, press.pointerType);
  expect(proceed).toHaveBeenCalledTimes(Number(press.continues));
});
