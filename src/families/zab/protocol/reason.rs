//! Why a node did something. The scene has a sentence for each reason.

use std::fmt;

use lamplight_protocol::NodeId;
use serde::{Serialize, Serializer};

use super::{Change, Error, EventKind, Request, SessionId, Vote, Zxid};

const LABEL_BYTES: usize = 31;

/// A short, copyable description of a request, a change or a path, such as `create /a`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Label {
    length: u8,
    bytes: [u8; LABEL_BYTES],
}

impl Label {
    /// Joins two texts, and ends in an ellipsis if they are too long.
    pub(super) fn new(first: &str, second: &str) -> Label {
        let room = LABEL_BYTES.saturating_sub(first.len());
        let (second, end) = if second.len() <= room {
            (second, "")
        } else {
            (second.get(..second.floor_char_boundary(room.saturating_sub('…'.len_utf8()))).unwrap_or(""), "…")
        };
        let mut label = Label { length: 0, bytes: [0; LABEL_BYTES] };
        for (slot, byte) in label.bytes.iter_mut().zip(first.bytes().chain(second.bytes()).chain(end.bytes()))
        {
            *slot = byte;
            label.length += 1;
        }
        label
    }

    /// The text.
    pub fn as_str(&self) -> &str {
        self.bytes.get(..self.length.into()).and_then(|bytes| str::from_utf8(bytes).ok()).unwrap_or("")
    }
}

impl From<&Request> for Label {
    fn from(request: &Request) -> Label {
        let verb = match request {
            Request::Create { .. } => "create ",
            Request::Delete { .. } => "delete ",
            Request::SetData { .. } => "set ",
            Request::GetData { .. } => "get ",
            Request::Exists { .. } => "exists ",
            Request::GetChildren { .. } => "ls ",
            Request::Sync => "sync",
            Request::Close => "close",
        };
        Label::new(verb, request.path().map_or("", |path| path))
    }
}

impl From<&Change> for Label {
    fn from(change: &Change) -> Label {
        match change {
            Change::CreateSession => Label::new("createSession", ""),
            Change::CloseSession(session) => Label::new("closeSession ", &session.to_string()),
            Change::Create { path, .. } => Label::new("create ", path),
            Change::Delete { path } => Label::new("delete ", path),
            Change::SetData { path, .. } => Label::new("set ", path),
            Change::Sync => Label::new("sync", ""),
            Change::Error(error) => Label::new("error ", &format!("{error:?}")),
        }
    }
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl Serialize for Label {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.as_str())
    }
}

/// The kind of a [`SyncMode`](super::SyncMode).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum SyncKind {
    /// DIFF.
    Diff,
    /// TRUNC to this zxid.
    Trunc(Zxid),
    /// SNAP as of this zxid.
    Snap(Zxid),
}

/// Why a node did something.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[non_exhaustive]
#[allow(missing_docs, reason = "`scene/reasons.rs` has a sentence for each variant")]
pub enum Reason {
    // Disks and connections.
    Quarantined,
    Fsyncs,
    Compacts(Zxid),
    Retransmits(NodeId),
    NoConnection(NodeId),
    NothingInOrder(NodeId),
    StaleSegment(NodeId),

    // Fast leader election.
    StartsElection { round: u64, vote: Vote },
    ChangesVote { round: u64, vote: Vote },
    CountsVote { from: NodeId, leader: NodeId },
    RepeatsVote(NodeId),
    TellsVote { to: NodeId, leader: NodeId },
    IgnoresVote(NodeId),
    Abstains,
    AwaitsBetterVote(NodeId),
    DefersFollower(NodeId),
    Leads,
    Follows { leader: NodeId, accepted_epoch: u32 },

    // Discovery.
    CountsFollower(NodeId),
    ProposesEpoch(u32),
    AcceptsEpoch { epoch: u32, is_promise: bool },
    AcksEpoch { current_epoch: u32, last_zxid: Zxid },
    CountsAckEpoch(NodeId),
    RejectsEpoch { epoch: u32, accepted_epoch: u32 },
    YieldsTo(NodeId),

    // Synchronization.
    AdoptsEpoch(u32),
    SendsHistory { to: NodeId, last_zxid: Zxid, kind: SyncKind, txns: u32 },
    ReceivesHistory(SyncKind),
    WritesHistory { epoch: u32, kind: SyncKind, last_zxid: Zxid },
    WritesEpochFirst(u32),
    WritesHistoryLate,
    AcksNewLeader { is_durable: bool },
    CountsAckNewLeader(NodeId),
    Establishes { epoch: u32, last_zxid: Zxid },
    SendsUpToDate(NodeId),
    UpToDate(Zxid),

    // Broadcast.
    Proposes(Zxid, Label),
    Logs(Zxid, Label),
    Acks { zxid: Zxid, is_durable: bool },
    CountsAck { from: NodeId, zxid: Zxid },
    Commits(Zxid),
    Delivers { zxid: Zxid, position: u64, change: Label },

    // Failure detection.
    Pings,
    AnswersPing(NodeId),
    HearsFrom(NodeId),
    Waits,
    DropsFollower(NodeId),
    LostQuorum,
    InitLimitPassed,
    EpochExhausted,
    LeaderTimedOut(NodeId),
    LeaderClosed(NodeId),

    // A server's clients.
    NotServing(NodeId),
    ProbesClient(NodeId),
    ClientIsAhead { client: NodeId, seen: Zxid, own: Zxid },
    ClientHasLaterEpoch(NodeId, u32),
    ForwardsConnect(NodeId),
    Forwards(NodeId, Label),
    ServesRead { client: NodeId, request: Label, zxid: Zxid },
    Responds(NodeId),
    AcceptsSession(NodeId, SessionId),
    ReportsExpiry(NodeId),
    ClosesClient(NodeId),
    Revalidates(SessionId),
    SyncsWithoutQuorum,
    RefusesCall,
    ExpiresSession(SessionId),
    FiresWatch { client: NodeId, kind: EventKind, path: Label },

    // A session.
    Queues(Label),
    Connects(NodeId),
    Connected(NodeId, SessionId),
    Issues(NodeId, Label),
    Completes { request: Label, is_read: bool, zxid: Zxid, error: Option<Error> },
    Fails(Label, Error),
    Notified(EventKind, Label),
    KeepsAlive(NodeId),
    Disconnected(NodeId),
    SessionExpired,

    // The commands of the simulator's clients.
    Redirects(NodeId),
    Replies,
    IgnoresRetry,
    NotAnApplication,

    // Digests hold a variant's position, so later reasons are appended here.
    DropsLaggingFollower { follower: NodeId, zxid: Zxid },
    SendsSnapAcrossEpochs { to: NodeId, last_zxid: Zxid, zxid: Zxid },
}

impl Reason {
    /// Whether a reader wants to stop at a step with this reason.
    pub fn is_milestone(&self) -> bool {
        use Reason as R;
        matches!(
            self,
            R::Quarantined
                | R::Leads
                | R::WritesHistory { kind: SyncKind::Trunc(_) | SyncKind::Snap(_), .. }
                | R::WritesEpochFirst(_)
                | R::AcksNewLeader { is_durable: false }
                | R::Establishes { .. }
                | R::Commits(_)
                | R::LostQuorum
                | R::LeaderTimedOut(_)
                | R::ExpiresSession(_)
                | R::Completes { .. }
                | R::Fails(..)
                | R::Notified(..)
                | R::SessionExpired
        )
    }
}

impl SyncKind {
    /// The zxid that the follower's log restarts from, unless it is only extended.
    pub fn zxid(self) -> Option<Zxid> {
        match self {
            SyncKind::Diff => None,
            SyncKind::Trunc(zxid) | SyncKind::Snap(zxid) => Some(zxid),
        }
    }
}

impl super::SyncMode {
    /// Its kind.
    pub fn kind(&self) -> SyncKind {
        match self {
            Self::Diff => SyncKind::Diff,
            Self::Trunc(zxid) => SyncKind::Trunc(*zxid),
            Self::Snap(tree) => SyncKind::Snap(tree.last_zxid()),
        }
    }
}
