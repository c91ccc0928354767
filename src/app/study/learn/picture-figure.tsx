import { useTranslation } from 'react-i18next';
import { PlaybackControls } from '../questions/review/playback.tsx';
import type { FigureProps } from './figure-props.ts';
import { buildPicture } from './picture/build-picture.ts';
import type { PictureDefinition } from './picture/picture-model.ts';
import { PictureRows } from './picture/picture-rows.tsx';
import { useScreenPlayback } from './use-screen-playback.ts';

/** Shows only the parts of a screen's cluster that its picture lists. */
export function PictureFigure({ picture, ...props }: FigureProps & { readonly picture: PictureDefinition }) {
  const { t } = useTranslation('learn');
  const { playback, isAnswered, start } = useScreenPlayback(props);
  return (
    <div className="learn-picture">
      <figure aria-label={t('figure')}>
        <PictureRows rows={buildPicture(picture, playback.world, start)} />
      </figure>
      {isAnswered && <PlaybackControls playback={playback} />}
    </div>
  );
}
