import { useTranslation } from 'react-i18next';
import type { Disk } from '#domain';
import { diskUnreachableReason, rows } from '#domain/selectors';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import type { DeviceSectionProps } from './section-props.ts';

/** Edits which servers a disk is presented to (T-17), and shows why a server cannot access it. */
export function LunMask({ world, session, onSet, disk }: DeviceSectionProps & { readonly disk: Disk }) {
  const { t } = useTranslation('room');
  const { number, presentedTo } = disk;
  const nodes = rows(world, 'node');
  const shown = nodes.filter(({ id }) => presentedTo?.includes(id) ?? true).map(({ name }) => name);
  const set = (names: string[] | null) => onSet({ type: 'setLunMask', disk: number, nodes: names });
  const result = session.query({ type: 'setLunMask', disk: number, nodes: null });
  const canMask = result.ok || result.reason !== 'disk.noMasking';
  return (
    <>
      {canMask && (
        <CheckboxField
          size="small"
          checked={presentedTo === undefined}
          onChange={() => set(presentedTo === undefined ? shown : null)}
        >
          {t('parts.shownToAll')}
        </CheckboxField>
      )}
      <div className="parts-checks">
        {nodes.map(({ id, name }) => {
          const reason = diskUnreachableReason(world, id, disk.id);
          const visibility = t(`parts.sight.${reason ?? 'seen'}`);
          const label = t('parts.sightOf', { node: name, sight: visibility });
          if (!canMask || presentedTo === undefined) return <span key={id}>{label}</span>;
          const isShown = shown.includes(name);
          return (
            <CheckboxField
              key={id}
              size="small"
              checked={isShown}
              onChange={() => set(isShown ? shown.filter((each) => each !== name) : [...shown, name])}
            >
              {label}
            </CheckboxField>
          );
        })}
      </div>
    </>
  );
}
