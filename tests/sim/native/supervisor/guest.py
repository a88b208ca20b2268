"""The Python programs that supervisor_test.cpp runs. The first argument names a function."""

import asyncio
import ctypes
import errno
import fcntl
import mmap
import os
import random
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
import time

LIBC = ctypes.CDLL(None, use_errno=True)
START = time.monotonic()


def say(*words):
    print(round(time.monotonic() - START), *words, flush=True)


def waits():
    """Waits for an hour in each of the usual ways."""
    reader, _ = os.pipe()
    poller = select.poll()
    poller.register(reader)
    for wait in (time.sleep, threading.Event().wait, select.epoll().poll,
                 lambda seconds: select.select([reader], [], [], seconds),
                 lambda seconds: poller.poll(1000 * seconds),
                 lambda seconds: asyncio.run(asyncio.sleep(seconds)),
                 lambda seconds: subprocess.run(["sleep", str(seconds)], check=True)):
        start = time.monotonic()
        wait(3600)
        print(round(time.monotonic() - start))


def reveals():
    """Prints what normally differs between two runs."""
    print(time.time_ns(), time.process_time_ns(), os.getpid(), id(object()), hash("text"),
          random.random(), os.urandom(8), open("/dev/urandom", "rb").read(8), os.times(),
          socket.gethostname(), os.getuid(), sorted(os.environ), open("/proc/uptime").read(),
          os.cpu_count())


def ticks():
    """Prints the wall clock once per second, until it gets SIGTERM."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(7))
    while True:
        print(time.strftime("%H:%M:%S", time.gmtime()), flush=True)
        time.sleep(1)


def serves():
    """Counts the bytes of one connection, with blocking calls."""
    with socket.create_server(("127.0.0.5", 80)) as listener:
        connection, peer = listener.accept()
        print(connection.getsockname(), peer[0])
        size = sum(map(len, iter(lambda: connection.recv(1000), b"")))
        connection.sendall(b"%d bytes" % size)


def connects():
    try:
        socket.create_connection(("127.0.0.5", 81))
    except ConnectionRefusedError:
        print("refused")
    time.sleep(1)
    with socket.create_connection(("127.0.0.5", 80)) as connection:
        connection.sendall(bytes(3_000_000))
        connection.shutdown(socket.SHUT_WR)
        print(connection.getpeername(), connection.recv(100).decode())


def stores():
    """Leaves files of which only some are durable, and waits."""
    os.mkdir("folder")
    for name in ("synced", "unsynced", "mapped", "old_name"):
        with open(f"folder/{name}", "w+b", buffering=0) as file:
            file.write(b"first ")
            os.fsync(file.fileno())
            if name == "mapped":
                with mmap.mmap(file.fileno(), 0) as mapping:
                    mapping[:] = b"second"
                    mapping.flush()
            else:
                file.write(b"second")
            if name == "synced":
                os.fsync(file.fileno())
    os.fsync(os.open("folder", os.O_RDONLY))
    os.rename("folder/old_name", "folder/new_name")
    time.sleep(3600)


def lists():
    for name in os.listdir("folder"):
        print(name, open(f"folder/{name}").read())


def appends():
    """Reports the duration or the error of a synced write."""
    start = time.monotonic()
    try:
        with open("file", "ab", buffering=0) as file:
            file.write(b"data")
            os.fsync(file.fileno())
        print(round(time.monotonic() - start), time.gmtime(os.stat("file").st_mtime)[:3])
    except OSError as error:
        print(error.strerror)


def leaves_child():
    """Starts a process that has left the session, and waits."""
    subprocess.Popen(["sleep", "987654"], start_new_session=True)
    time.sleep(3600)


def kills_child():
    for number in (signal.SIGKILL, signal.SIGTERM):
        child = subprocess.Popen(["sleep", "3600"])
        time.sleep(1)
        child.send_signal(number)
        print(child.wait())


def uses_alarms():
    signal.signal(signal.SIGALRM, lambda *_: say("alarm"))
    signal.alarm(100)
    say(signal.alarm(10), "left")
    signal.pause()
    signal.setitimer(signal.ITIMER_REAL, 5, 20)
    time.sleep(30)
    say(round(signal.setitimer(signal.ITIMER_REAL, 0)[0]), "left")
    say(subprocess.run(["timeout", "60", "sleep", "3600"], check=False).returncode)


def uses_timerfd():
    first = LIBC.timerfd_create(time.CLOCK_REALTIME, 0)
    LIBC.timerfd_settime(first, 1, struct.pack("4q", 10, 0, int(time.time()) + 60, 0), None)
    timer = os.dup(first)
    os.close(first)
    for pause in 0, 35:
        time.sleep(pause)
        say(*struct.unpack("q", os.read(timer, 8)))
    poller = select.epoll()
    poller.register(timer, select.EPOLLIN)
    say(len(poller.poll(100)), "ready")
    os.close(timer)
    say(len(poller.poll(100)), "ready")


def uses_signalfd():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGURG])
    signals = LIBC.signalfd(-1, struct.pack("q120x", 1 << signal.SIGURG - 1), 0)
    child = subprocess.Popen("for i in 1 2 3; do sleep 10; kill -URG $PPID; done", shell=True)
    poller = select.epoll()
    poller.register(signals, select.EPOLLIN)
    say(len(poller.poll(100)), "ready")
    for _ in range(2):
        number, sender = struct.unpack_from("i8xi", os.read(signals, 128))
        say(signal.Signals(number).name, sender == child.pid, poller.poll(0))
    say(signal.sigtimedwait([signal.SIGURG], 5))
    say(signal.sigwait([signal.SIGURG]).name)


def waits_for_lock():
    holder = os.open("/srv", os.O_RDONLY)
    fcntl.flock(holder, fcntl.LOCK_EX)
    threading.Timer(30, os.close, [holder]).start()
    fcntl.flock(os.open("/srv", os.O_RDONLY), fcntl.LOCK_EX)
    say("locked")


def wakes_itself():
    waker, woken = socket.socketpair()
    while time.monotonic() < START + 5:
        waker.send(b"x")
        select.select([woken], [], [], 1)
        woken.recv(1)


def makes_odd_calls():
    """Calls adjtimex, a call of a future kernel, and getrandom with a bad address."""
    for call in (159, 0), (999,), (318, 8, 8, 0):
        print(LIBC.syscall(*map(ctypes.c_long, call)), errno.errorcode[ctypes.get_errno()])
    os.mkfifo("/srv/pipe")
    LIBC.open(b"/srv/pipe", os.O_RDONLY)


def starts_32_bit_program():
    """The program is an ELF header, one segment and an endless loop."""
    base = 0x8048000
    with open(os.open("/srv/old", os.O_CREAT | os.O_WRONLY, 0o755), "wb") as file:
        file.write(struct.pack("<16s2H5I6H", b"\x7fELF\1\1\1", 2, 3, 1, base + 84, 52, 0, 0,
                               52, 32, 1, 0, 0, 0))
        file.write(struct.pack("<8I", 1, 0, base, base, 86, 86, 5, 4096) + b"\xeb\xfe")
    try:
        print(subprocess.run("/srv/old", check=False).returncode)
    except OSError:
        print("no support")


def handles_job_control():
    for each in signal.SIGTSTP, signal.SIGTTIN, signal.SIGTTOU:
        signal.signal(each, lambda number, _: print(signal.Signals(number).name))
        signal.pthread_kill(threading.get_ident(), each)


def probes():
    print(LIBC.syscall(206, 1, ctypes.byref(ctypes.c_ulong())), errno.errorcode[ctypes.get_errno()])


def transfers_everything():
    """Blocking calls move all their bytes, unless the other end is closed."""
    data = random.randbytes(1_000_000)
    def slowly(read, parts):
        while part := read(50_000):
            parts.append(part)
            time.sleep(1)
    reader, writer = os.pipe()
    thread = threading.Thread(target=slowly, args=[lambda size: os.read(reader, size), got := []])
    thread.start()
    print(os.writev(writer, [data[:300_000], data[300_000:]]))
    os.close(writer), thread.join()
    print(b"".join(got) == data)

    one, other = socket.socketpair()
    threading.Thread(target=lambda: (print(one.send(data)), time.sleep(5), one.send(b"end"),
                                     one.close())).start()
    first, second = bytearray(400_000), bytearray(599_990)
    size = other.recvmsg_into([first, second], 0, socket.MSG_WAITALL)[0]
    print(first + second + other.recv(99, socket.MSG_WAITALL) == data + b"end", size)

    reader, writer = os.pipe()
    threading.Timer(1, os.close, [reader]).start()
    print(os.write(writer, data))


def tcp_pair():
    listener = socket.create_server(("127.0.0.1", 0))
    return socket.create_connection(listener.getsockname()), listener.accept()[0]


def sends_a_whole_file():
    data = random.randbytes(9_000_000)
    with open("file", "w+b", 0) as file:
        file.write(data)
        for offset in 5, None:
            one, other = tcp_pair()
            reader = threading.Timer(
                1, lambda: print(other.makefile("rb").read() == data[5:], flush=True))
            reader.start()
            file.seek(5)
            print(os.sendfile(one.fileno(), file.fileno(), offset, 10_000_000), file.tell())
            one.close(), reader.join()


def peeks_at_everything():
    for one, other in tcp_pair(), socket.socketpair():
        one.send(b"ab")
        threading.Timer(1, one.send, [b"cd"]).start()
        say(other.recv(4, socket.MSG_PEEK | socket.MSG_WAITALL))
        threading.Timer(2, one.close).start()
        say(len(other.recv(9, socket.MSG_PEEK | socket.MSG_WAITALL)))
        time.sleep(3)


def deadlocks():
    """Two readers of a range both want to write it."""
    file = open("lock", "w+")
    child = os.fork()
    fcntl.lockf(file, fcntl.LOCK_SH, 10)
    time.sleep(2 if child else 1)
    try:
        fcntl.lockf(file, fcntl.LOCK_EX, 5, 5)
        say("locked")
        os._exit(0)
    except OSError as error:
        say(os.strerror(error.errno))
    file.close()
    os.wait()


def uses_offsets():
    file = os.open("file", os.O_RDWR | os.O_CREAT)
    os.pwritev(file, [b"ab", b"cd"], 2, os.RWF_DSYNC)
    print(os.preadv(file, [read := bytearray(3)], 3), read.decode())


def locks_a_range():
    first = open("lock", "w")
    fcntl.lockf(first, fcntl.LOCK_EX)
    if os.fork() == 0:
        signal.signal(signal.SIGALRM, signal.default_int_handler)
        signal.alarm(2)
        try:
            fcntl.lockf(second := open("lock", "w"), fcntl.LOCK_EX)
        except KeyboardInterrupt:
            say("interrupted")
        fcntl.lockf(second, fcntl.LOCK_EX)
        say("locked")
        os._exit(0)
    time.sleep(5)
    first.close()
    os.wait()


def wakes_by_bits():
    word = ctypes.c_int()
    def futex(command, value, bits):
        return LIBC.syscall(202, ctypes.byref(word), command | 128, value, None, None,
                            ctypes.c_long(bits))
    for bits in 1, 2:
        threading.Thread(target=lambda own=bits: (futex(9, 0, own), say(own))).start()
        time.sleep(1)
    for bits in 2, 1:
        futex(10, 1, bits)
        time.sleep(1)


def wakes_nobody():
    """At the cost of an ordinary call, these wake-ups would take more than a second."""
    word = ctypes.c_int()
    say(sum(LIBC.syscall(202, ctypes.byref(word), 129, 1) for _ in range(20_000)))


globals()[sys.argv[1]]()
