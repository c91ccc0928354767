import { useTranslation } from 'react-i18next';
import { hours } from '#kernel';
import type { Game } from '../game/game.ts';
import { usePace } from '../game/use-frame.ts';
import { ActionButton } from '../shell/controls/button.tsx';

const spans = { hour: hours(1), day: hours(24), week: hours(7 * 24) } as const;
const spanIds = ['hour', 'day', 'week'] as const;

/** Plays an hour, a day or a week as a time-lapse, for example to watch the logs grow. */
export function SkipPanel({ game: { pacer } }: { readonly game: Game }) {
  const { t } = useTranslation('sandbox');
  const isSkipping = usePace(pacer) === 'nextEvent';
  return (
    <section className="side-part" aria-labelledby="sandbox-skip">
      <h2 className="app-eyebrow" id="sandbox-skip">
        {t('skip.title')}
      </h2>
      <div className="app-row">
        {spanIds.map((id) => (
          <ActionButton
            key={id}
            size="small"
            isDisabled={isSkipping}
            onPress={() => pacer.setPace('nextEvent', spans[id])}
          >
            {t(`skip.${id}`)}
          </ActionButton>
        ))}
      </div>
      <p className="side-quiet">{t('skip.hint')}</p>
    </section>
  );
}
