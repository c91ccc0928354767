import { useState } from 'react';
import { exhibitDisclosure } from '#cluster-view';
import type { PictureSetup } from '#exam';
import { ClusterPicture } from '../../../play/cluster-view/cluster-picture.tsx';
import { createPictureSession } from '../picture-session.ts';

/** The cluster view in a question's state. */
export function ClusterExhibit({ setup }: { readonly setup: PictureSetup }) {
  const [session] = useState(() => createPictureSession(setup));
  return <ClusterPicture session={session} disclosure={exhibitDisclosure} />;
}
