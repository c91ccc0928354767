import { Suspense } from 'react';
import { canPlanHelp, findEarlyTest, hidesCauses } from '#session';
import { lazyView } from '#ui';
import type { Game } from '../../../game/game.ts';
import { isGuidedLab } from '../../../game/missing-parts.ts';
import { hidesSteps } from '../../../game/own-run.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { useCoachToggle } from '../coach-switch.tsx';

const DeadEndBanner = lazyView(async () => (await import('./setback-banners.tsx')).DeadEndBanner);
const EarlyTestBanner = lazyView(async () => (await import('./setback-banners.tsx')).EarlyTestBanner);

/** Shows what a lab says unasked: that it cannot be completed, or that its test has come too early. */
export function Setbacks({ game, onHint }: { readonly game: Game; readonly onHint: () => void }) {
  const { session, can } = game;
  const world = useThrottledWorld(session);
  const isGuided = useCoachToggle(game)?.isOn === true || isGuidedLab(game);
  if (world.goal.outcome !== 'running' || hidesCauses(session) || hidesSteps(game)) return null;
  const test = can.hints && can.controls ? findEarlyTest(world) : null;
  return (
    <Suspense>
      {isGuided && <DeadEndBanner game={game} />}
      {test !== null && canPlanHelp(session) && (
        <EarlyTestBanner key={test.at} game={game} test={test} onHint={onHint} />
      )}
    </Suspense>
  );
}
