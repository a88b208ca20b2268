"""The Python programs that supervisor_test.cpp runs. The first argument names a function."""

import asyncio
import ctypes
import mmap
import os
import random
import select
import signal
import socket
import subprocess
import sys
import threading
import time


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


def sets_timer():
    print(ctypes.CDLL(None).timerfd_create(1, 0))


globals()[sys.argv[1]]()
