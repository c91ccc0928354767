import { fullDisclosure } from '#cluster-view';
import { ClusterDisplay } from '../../play/cluster-view/cluster-display.tsx';
import { PlaybackControls } from '../questions/review/playback.tsx';
import type { FigureProps } from './figure-props.ts';
import { useScreenPlayback } from './use-screen-playback.ts';

/** Shows a screen's cluster in the full cluster view. */
export function ClusterFigure(props: FigureProps) {
  const { playback, isAnswered } = useScreenPlayback(props);
  return (
    <div className="learn-cluster">
      <ClusterDisplay
        session={playback.session}
        disclosure={fullDisclosure}
        isQuestionOpen={!isAnswered && props.screen.question !== undefined}
      />
      {isAnswered && <PlaybackControls playback={playback} />}
    </div>
  );
}
