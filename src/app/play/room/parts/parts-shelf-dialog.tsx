import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listMissingClusterHardware } from '#domain/selectors';
import type { Session } from '#session';
import { DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { ExpansionCardItem } from './card-item.tsx';
import { ShelfDeviceItem } from './shelf-device-item.tsx';
import './parts.css';

/** The parts shelf, which lists the devices and cards that can be installed. */
export function PartsShelfDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['app', 'room']);
  const { session, world, onClose } = props;
  const [chosen, setChosen] = useState('');
  const { devices = [], cards = [] } = world.shelf ?? {};
  const choose = (part: string) => setChosen(part === chosen ? '' : part);
  const [status, setStatus] = useState('');
  // Keep the dialog open, because most levels need several parts.
  const done = (message: string) => {
    setChosen('');
    setStatus(message);
  };
  return (
    <ModalDialog title={t('room:parts.title')} size="page" onClose={onClose}>
      <div className="parts-scroll">
        <p className="parts-lead">{t('room:parts.lead')}</p>
        {session.level.task === undefined && <MissingParts world={world} />}
        <h3>{t('room:parts.devices')}</h3>
        <ul className="parts-list" aria-label={t('room:parts.devices')}>
          {devices.map((part) => (
            <ShelfDeviceItem
              key={part.model}
              session={session}
              world={world}
              part={part}
              isChosen={chosen === part.model}
              onChoose={() => choose(part.model)}
              onDone={done}
            />
          ))}
        </ul>
        {cards.length > 0 && (
          <>
            <h3>{t('room:parts.cards')}</h3>
            <ul className="parts-list" aria-label={t('room:parts.cards')}>
              {cards.map((part) => (
                <ExpansionCardItem
                  key={part.card}
                  session={session}
                  world={world}
                  part={part}
                  isChosen={chosen === part.card}
                  onChoose={() => choose(part.card)}
                  onDone={done}
                />
              ))}
            </ul>
          </>
        )}
      </div>
      <DialogCloseActions onClose={onClose}>
        <p className="parts-said" role="status">
          {status}
        </p>
      </DialogCloseActions>
    </ModalDialog>
  );
}

/** Lists the required hardware that has not been installed yet. */
function MissingParts({ world }: { readonly world: World }) {
  const { t } = useTranslation(['app', 'room']);
  const missing = listMissingClusterHardware(world);
  if (missing.length === 0) return <p className="parts-complete">● {t('room:parts.complete')}</p>;
  return (
    <section aria-labelledby="parts-missing">
      <h3 id="parts-missing">{t('room:parts.missingTitle')}</h3>
      <ul className="parts-missing">
        {missing.map(({ part, device }) => (
          <li key={`${device} ${part}`}>{t(`room:parts.missing.${part}`, { device })}</li>
        ))}
      </ul>
    </section>
  );
}
