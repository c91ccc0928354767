import { type LevelIndexEntry, levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { refitDesign } from '#session';
import { useServices } from '../../platform/services.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { listSubmittedDesigns } from '../results/submitted-designs.ts';
import { keepFocusInSection } from './keep-focus-in-section.ts';
import type { Workbench } from './workbench.ts';

/** Returns the challenge that a built-in one builds on, unless this one starts with the customer's own cabling. */
function findBaseChallenge({ id, setup }: CompiledLevel): LevelIndexEntry | undefined {
  const [baseId] = levelIndex.find((level) => level.id === id)?.course?.buildsOn ?? [];
  return setup.cables.length > 0 ? undefined : levelIndex.find((level) => level.id === baseId);
}

/**
 * Until the trainee's first action in a new run, offers the design that they have submitted for this challenge, or
 * else for the one that it builds on.
 */
export function PreviousDesignOffer({ bench: { session } }: { readonly bench: Workbench }) {
  const { t } = useTranslation('challenge');
  const { storage } = useServices();
  const textsOf = useLevelTitleLookup();
  const { level } = session;
  const offers = useResolvedValue(async () => {
    const base = findBaseChallenge(level);
    const sources = base === undefined ? [level] : [level, { id: base.id, hash: '' }];
    const lists = await Promise.all(sources.map((source) => listSubmittedDesigns(storage, source)));
    return sources.flatMap(({ id }, index) =>
      (lists[index] ?? []).map((stored) => {
        const design = id === level.id ? stored : refitDesign(session.frame().world, stored);
        return { id, command: { type: 'loadDesign', design } as const };
      }),
    );
  }, level.hash);
  if (!offers || session.deeds().length > 0) return null;
  // The rules can have changed since then, and another customer can have less room.
  const offer = offers.find((one) => session.query(one.command).ok);
  if (offer === undefined) return null;
  const load = () => {
    keepFocusInSection();
    submitWithFeedback(session, offer.command, () => t('previous.loaded'));
  };
  return (
    <p className="app-notice challenge-heading">
      <span>
        {offer.id === level.id
          ? t('previous.offer')
          : t('previous.offerRelated', { title: textsOf(offer.id).title })}
      </span>
      <ActionButton size="small" onPress={load}>
        {t('previous.load')}
      </ActionButton>
    </p>
  );
}
