import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deskRoutes, labRoutes } from '#api';
import { type ClassRecord, findFreeRole, type RemovalPreview } from '#classroom';
import { ok } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { listMoveEffects } from './move-text.ts';
import { useLineup } from './use-lineup.ts';

const NEW_TEAM = 'new';

interface MoveProps {
  readonly lab: ClassRecord;
  /** The trainee who is selected first. */
  readonly trainee?: { readonly trainee: string; readonly name: string };
}

/** Opens the dialog that places a trainee in a team. */
export function MoveMemberButton(props: MoveProps) {
  const { t } = useTranslation('teams');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t(props.trainee ? 'move.place' : 'move.open')}
        {props.trainee && <span className="u-hidden"> {props.trainee.name}</span>}
      </ActionButton>
      {isOpen && <MoveMemberDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

function MoveMemberDialog({ lab, onClose, ...props }: MoveProps & { readonly onClose: () => void }) {
  const { t } = useTranslation('teams');
  const api = useInstructorApi();
  const { lineup, refresh } = useLineup(lab);
  const [chosen, setChosen] = useState(props.trainee?.trainee);
  const [target, setTarget] = useState<string>();
  const trainees = [
    ...lineup.unplaced.map((one) => ({ ...one, seat: undefined, from: undefined })),
    ...lineup.teams.flatMap((from) => from.members.map((one) => ({ ...one, from }))),
  ];
  const own = trainees.find(({ trainee }) => trainee === chosen) ?? trainees[0];
  const open = lineup.teams.filter((team) => team !== own?.from && findFreeRole(team.members) !== undefined);
  const to = target === NEW_TEAM ? undefined : (open.find(({ id }) => id === target) ?? open[0]);
  const seat = own?.seat;
  // The grade can change while the dialog is open, because the team keeps working.
  const { data: grades, problem } = useApiQuery<RemovalPreview | null>(
    ['move', seat ?? '', useId()],
    async () => (seat === undefined ? ok(null) : api(deskRoutes.previewRemoval({ id: seat }))),
    5000,
  );
  const move = async () => {
    if (own === undefined) return null;
    const response = await api(
      labRoutes.placeInTeam({
        id: lab.id,
        body: {
          trainee: own.trainee,
          team: to?.id ?? null,
        },
      }),
    );
    void refresh();
    return response;
  };
  return (
    <ApiFormDialog
      title={t('move.title')}
      submitLabel={t(own?.from ? 'move.submit' : 'move.place')}
      isSubmitDisabled={own === undefined || grades === undefined}
      onSubmit={move}
      onClose={onClose}
    >
      <SelectField
        label={t('move.trainee')}
        value={own?.trainee ?? ''}
        options={trainees.map(({ trainee, name, from }) => ({
          id: trainee,
          label: `${name} (${from?.name ?? t('status.unplaced')})`,
        }))}
        onChange={setChosen}
      />
      <SelectField
        label={t('move.team')}
        hint={t('move.teamHint')}
        value={to?.id ?? NEW_TEAM}
        options={[
          ...open.map(({ id, name, members }) => ({
            id,
            label: `${name} (${members.map((one) => one.name).join(', ') || t('move.noMembers')})`,
          })),
          { id: NEW_TEAM, label: t('move.newTeam') },
        ]}
        onChange={setTarget}
      />
      <ApiErrorNotice problem={problem} />
      <div role="status">
        {own && grades !== undefined && (
          <ul className="class-list">
            {listMoveEffects({ name: own.name, from: own.from, to }, grades).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        )}
      </div>
    </ApiFormDialog>
  );
}
