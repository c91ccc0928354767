import { useTranslation } from 'react-i18next';
import { type Design, designSchema } from '#domain';
import { useServices } from '../../platform/services.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { keepFocusInSection } from './keep-focus-in-section.ts';
import type { Workbench } from './workbench.ts';

/** Two custom levels can have the same ID, so the key is the level's hash. */
const keyOf = (levelHash: string): string => `submitted-design:${levelHash}`;

/** The next run overwrites the finished one, so the design is stored separately. */
export const storeSubmittedDesign = (
  storage: KeyValueStore,
  levelHash: string,
  design: Design,
): Promise<void> => storage.write(keyOf(levelHash), design);

/** Offers the previously submitted design until the trainee's first action in a new run. */
export function PreviousDesignOffer({ bench: { session } }: { readonly bench: Workbench }) {
  const { t } = useTranslation('challenge');
  const { storage } = useServices();
  const { hash } = session.level;
  const design = useResolvedValue(
    async () => designSchema().safeParse(await storage.read(keyOf(hash))).data,
    hash,
  );
  if (!design || session.deeds().length > 0) return null;
  const command = { type: 'loadDesign', design } as const;
  // The rules can have changed since then.
  if (!session.query(command).ok) return null;
  const load = () => {
    keepFocusInSection();
    submitWithFeedback(session, command, () => t('previous.loaded'));
  };
  return (
    <p className="app-notice challenge-heading">
      <span>{t('previous.offer')}</span>
      <ActionButton size="small" onPress={load}>
        {t('previous.load')}
      </ActionButton>
    </p>
  );
}
